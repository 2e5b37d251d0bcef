<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Illuminate\Filesystem\Filesystem;
use Pogod\Scopes\Scope;
use RuntimeException;

/**
 * Lets PHP find the classes of pogod/pogod. Composer may have installed this package alone, from a path or an archive.
 *
 * @internal
 */
final class SharedCode
{
    public static function load(): void
    {
        if (class_exists(Scope::class)) {
            return;
        }

        // They are in this package's archive, or beside it in a checkout.
        $package = dirname(__DIR__);
        $source = self::firstOf("$package/client", "$package/../src") ?? self::copyFromOrigin($package);

        require_once "$source/autoload.php";
    }

    private static function firstOf(string ...$directories): ?string
    {
        return current(array_filter($directories, static fn (string $in) => is_file("$in/Scopes/Scope.php"))) ?: null;
    }

    /**
     * Composer has copied the package out of a checkout. This completes that copy at the first boot, which is Laravel's
     * package:discover, so the application does not need the checkout later.
     */
    private static function copyFromOrigin(string $package): string
    {
        $vendor = dirname($package, 2);
        $installed = json_decode((string) @file_get_contents("$vendor/composer/installed.json"), true);
        $path = array_column($installed['packages'] ?? [], 'dist', 'name')['pogod/laravel']['url'] ?? '';
        $origin = self::firstOf("$vendor/../$path/../src", "$path/../src") ?? throw new RuntimeException(
            'This PHP cannot talk to pogod: pogod/laravel needs pogod/pogod of the same version. Require that.',
        );
        if (!is_writable($package)) {
            return $origin;
        }

        $files = new Filesystem();
        $draft = "$package/client-" . bin2hex(random_bytes(8));
        if (!$files->copyDirectory($origin, $draft) || !$files->moveDirectory($draft, "$package/client")) {
            $files->deleteDirectory($draft); // another process may have been quicker
        }

        return $origin;
    }
}
