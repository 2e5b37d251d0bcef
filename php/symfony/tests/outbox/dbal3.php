<?php

// For auto_prepend_file: the application gets DBAL 3, whatever its distribution has.

declare(strict_types=1);

spl_autoload_register(function (string $class): void {
    $file = getenv('DBAL3') . '/share/php/' . strtr($class, '\\', '/') . '.php';
    if (str_starts_with($class, 'Doctrine\\DBAL\\') && is_file($file)) {
        require $file;
    }
});
