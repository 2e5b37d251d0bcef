<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

/**
 * Turns Laravel's keys, names and owners, which may be any bytes, into pogod's, which are short and UTF-8.
 *
 * A key becomes "PREFIX/KEY". The prefix has no slash of its own, so clearing "tenant1" spares "tenant10".
 *
 * @internal
 */
final class Names
{
    private const KEY_BYTES = 1024;
    private const OWNER_BYTES = 256;
    private const PREFIX_BYTES = 256;

    /** How much of a text stays readable before its hash. */
    private const HEAD_BYTES = 128;

    /** What all keys of the prefix begin with. */
    public readonly string $folder;

    public function __construct(public readonly string $prefix)
    {
        $escaped = strtr($prefix, ['%' => '%25', '/' => '%2F']);
        $this->folder = self::fit($escaped, self::PREFIX_BYTES) . '/';
    }

    public function of(mixed $key): string
    {
        return $this->folder . self::fit((string) $key, self::KEY_BYTES - strlen($this->folder));
    }

    public static function owner(mixed $owner): string
    {
        return (string) $owner === '' ? self::hashed('') : self::fit((string) $owner, self::OWNER_BYTES);
    }

    private static function fit(string $text, int $bytes): string
    {
        return strlen($text) <= $bytes && preg_match('//u', $text) === 1 ? $text : self::hashed($text);
    }

    private static function hashed(string $text): string
    {
        return preg_replace('/[^ -~]/', '?', substr($text, 0, self::HEAD_BYTES)) . '#' . hash('sha256', $text);
    }
}
