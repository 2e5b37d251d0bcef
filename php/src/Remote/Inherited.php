<?php

declare(strict_types=1);

namespace Pogod\Remote;

/**
 * Opens a file that "pogod work" has passed to this process.
 *
 * @internal
 */
final class Inherited
{
    /**
     * It may raise a warning.
     *
     * @param string $given its descriptor and its inode, as in "3:812". A program between may have put another there.
     *
     * @return resource|false
     */
    public static function open(string $given): mixed
    {
        [$descriptor, $inode] = explode(':', $given) + [null, null];
        $file = $inode === null ? false : fopen("php://fd/$descriptor", 'r+');
        $stat = $file === false ? false : fstat($file);

        return $stat !== false && $stat['ino'] === (int) $inode ? $file : false;
    }
}
