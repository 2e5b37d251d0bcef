<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Dotenv\Dotenv;
use Illuminate\Support\Facades\File;

/**
 * Laravel copies .env into the environment. A process that inherits those copies would ignore each change of the file.
 *
 * @internal
 */
final class OuterEnvironment
{
    /** @return array<string, false> the variables to remove, as Symfony's Process takes them */
    public static function changes(): array
    {
        $path = app()->environmentFilePath();
        $variables = Dotenv::parse(File::exists($path) ? File::get($path) : '');

        // A variable with another value was set outside, and overrides the file.
        $isCopy = static fn (?string $value, int|string $name): bool => ($_SERVER[$name] ?? null) === $value;
        $copies = array_filter($variables, $isCopy, ARRAY_FILTER_USE_BOTH);

        return array_fill_keys(array_keys($copies), false);
    }
}
