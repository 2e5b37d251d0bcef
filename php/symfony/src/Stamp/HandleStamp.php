<?php

declare(strict_types=1);

namespace Pogod\Symfony\Stamp;

use Pogod\Handle;
use Symfony\Component\Messenger\Stamp\StampInterface;
use ValueError;

/** The service Jobs finds a message by this handle. It takes one of the message's 16 tags. */
final class HandleStamp implements StampInterface
{
    /** What Jobs::job() takes. Keep it, or give it to the browser. */
    public readonly string $handle;

    /**
     * @param string|null $handle as Pogod\Handle takes it. Without it, the handle is random, and nobody can guess it.
     *
     * @throws ValueError for a text that cannot be a handle
     */
    public function __construct(?string $handle = null)
    {
        $this->handle = (string) new Handle($handle);
    }
}
