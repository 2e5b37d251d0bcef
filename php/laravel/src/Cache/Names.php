<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Pogod\Answers\Limits;

/**
 * Turns Laravel's keys, names and owners, which may be any bytes, into pogod's, which are short and UTF-8.
 *
 * A key becomes "PREFIX/KEY". The prefix has no slash of its own, so clearing "tenant1" spares "tenant10".
 *
 * @internal
 */
final class Names
{
    private const OWNER_BYTES = 256;
    private const PREFIX_BYTES = 256;

    /** What all keys of the prefix begin with. */
    public readonly string $folder;

    public function __construct(public readonly string $prefix)
    {
        $escaped = strtr($prefix, ['%' => '%25', '/' => '%2F']);
        $this->folder = Limits::name($escaped, self::PREFIX_BYTES) . '/';
    }

    public function of(mixed $key): string
    {
        return $this->folder . Limits::name((string) $key, Limits::MOST_NAME_BYTES - strlen($this->folder));
    }

    /** The folder of a name that of() has made. */
    public static function folderOf(string $name): string
    {
        return explode('/', $name, 2)[0] . '/';
    }

    public static function owner(mixed $owner): string
    {
        return (string) $owner === '' ? '#' . hash('sha256', '') : Limits::name((string) $owner, self::OWNER_BYTES);
    }
}
