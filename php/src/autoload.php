<?php

/**
 * Finds the classes of this folder where Composer does not know them.
 *
 * @internal
 */

declare(strict_types=1);

spl_autoload_register(static function (string $class): void {
    if (!str_starts_with($class, 'Pogod\\')) {
        return;
    }

    $file = __DIR__ . strtr(substr($class, strlen('Pogod')), '\\', '/') . '.php';
    if (realpath($file) || is_file($file)) { // the first is cached between pages, but finds nothing in a phar
        require $file;
    }
});
