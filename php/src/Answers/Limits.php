<?php

declare(strict_types=1);

namespace Pogod\Answers;

/**
 * What the node takes at most.
 *
 * @internal
 */
final class Limits
{
    /** Of any time, such as a delay or a lock's. */
    public const MOST_SECONDS = 10 * 365 * 86400;

    /** The highest max_payload_bytes. */
    public const MOST_PAYLOAD_BYTES = 15 << 20;

    /** Of one job, and of all jobs of one commit. */
    public const MOST_TAGS_OF_JOB = 16;
    public const MOST_TAGS = 4000;

    public const MOST_TAG_BYTES = 128;

    /** Of a key, or the name of a lock. */
    public const MOST_NAME_BYTES = 1024;

    /** Of one call for the values of several keys. */
    public const MOST_KEYS = 1000;
    public const MOST_BYTES_OF_VALUES = 2 << 20;

    /** Matches the names that a queue may have. */
    public const QUEUE_NAME = '~^[^\s/[:cntrl:]]{1,128}$~D';

    /** Brings a time into the node's range. */
    public static function seconds(mixed $seconds): float
    {
        return max(0.0, min((float) $seconds, self::MOST_SECONDS));
    }

    /** Makes a name that the node takes of any bytes. If it must be hashed, its beginning stays readable. */
    public static function name(string $text, int $bytes = self::MOST_NAME_BYTES): string
    {
        return strlen($text) <= $bytes && preg_match('//u', $text) === 1
            ? $text
            : preg_replace('/[^ -~]/', '?', substr($text, 0, 128)) . '#' . hash('sha256', $text);
    }
}
