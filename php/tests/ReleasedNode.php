<?php

declare(strict_types=1);

namespace Pogod\Tests;

/** The node of an earlier release, if the packages are tested against one. */
final class ReleasedNode
{
    public static function isBefore(string $release): bool
    {
        $tested = (string) getenv('RELEASED_NODE');

        return $tested !== '' && version_compare($tested, $release, '<');
    }
}
