<?php

declare(strict_types=1);

namespace Pogod\Symfony\Stamp;

use Symfony\Component\Messenger\Stamp\StampInterface;

/** The dashboard and the commands find a message by its tags. Those of several stamps are joined. */
final class TagsStamp implements StampInterface
{
    /** @param list<string> $tags up to 16 in all, of up to 128 bytes */
    public function __construct(public readonly array $tags)
    {
    }
}
