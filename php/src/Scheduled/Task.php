<?php

declare(strict_types=1);

namespace Pogod\Scheduled;

use DateTimeInterface;
use JsonSerializable;

/**
 * A scheduled task, as the node lists it.
 *
 * @internal
 */
final class Task implements JsonSerializable
{
    /** The node keeps no more of a name. */
    private const MOST_BYTES = 256;

    /** The node takes no time after the year 9999. */
    private const LAST_SECOND = 253_402_300_799;

    /**
     * @param string       $detail  such as its command
     * @param string       $rule    when it is due, in the framework's words
     * @param list<string> $aliases the keys that it may have had before
     */
    public function __construct(
        public readonly string $key,
        private readonly string $name,
        private readonly string $detail,
        private readonly string $rule,
        private readonly ?DateTimeInterface $next,
        public readonly array $aliases = [],
    ) {
    }

    /** Returns unix milliseconds, or 0 for never. */
    public static function due(?DateTimeInterface $time): int
    {
        $seconds = $time?->getTimestamp() ?? 0;

        // @mago-expect analysis:possible-method-access-on-null without a time, the seconds are 0
        return $seconds > 0 && $seconds < self::LAST_SECOND ? (int) $time->format('Uv') : 0;
    }

    /** @return array<string, int|string> */
    public function jsonSerialize(): array
    {
        return [
            'key' => $this->key,
            'name' => substr($this->name, 0, self::MOST_BYTES),
            'detail' => substr($this->detail, 0, self::MOST_BYTES),
            'rule' => substr($this->rule, 0, self::MOST_BYTES),
            'next' => self::due($this->next),
        ];
    }
}
