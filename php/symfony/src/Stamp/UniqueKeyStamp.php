<?php

declare(strict_types=1);

namespace Pogod\Symfony\Stamp;

use Symfony\Component\Messenger\Exception\InvalidArgumentException;
use Symfony\Component\Messenger\Stamp\StampInterface;

/**
 * Signals find a message by this key. Until the message is handled or has failed, its transport takes no second one
 * with the key: dispatch() then returns the id of the first, and a DuplicateStamp.
 *
 * With `onDuplicate`, the last message always runs. It takes the place of one that has not begun, and gets that id. If
 * the other has begun, it waits for the end of that one and its retries. That is refused for a child, and in a
 * transaction with an outbox.
 *
 * An envelope that a worker has received may be outdated. If it has `onDuplicate` and is sent again, it goes without
 * its key, and so replaces nothing.
 */
final class UniqueKeyStamp implements StampInterface
{
    /**
     * @param string      $key         1 to 256 bytes, such as "order:7"
     * @param string|null $onDuplicate "replace" keeps the waiting message's time and place; "debounce" lets it wait
     *                                 anew, for the DelayStamp of this one
     */
    public function __construct(public readonly string $key, public readonly ?string $onDuplicate = null)
    {
        if ($key === '') {
            throw new InvalidArgumentException('A unique key must not be empty.');
        }
        if (!in_array($onDuplicate, [null, 'replace', 'debounce'], true)) {
            throw new InvalidArgumentException('onDuplicate must be "replace", "debounce" or null.');
        }
    }

    /**
     * @return array<string, mixed> a worker of 0.7 knows only the key
     *
     * @internal
     */
    public function __serialize(): array
    {
        return array_filter(get_object_vars($this), is_string(...));
    }

    /**
     * @param array{key: string, onDuplicate?: string} $data
     *
     * @internal
     */
    public function __unserialize(array $data): void
    {
        $this->__construct($data['key'], $data['onDuplicate'] ?? null);
    }
}
