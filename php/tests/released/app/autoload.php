<?php

declare(strict_types=1);

require __DIR__ . '/src/Story.php';

spl_autoload_register(function (string $class): void {
    require __DIR__ . '/package' . strtr(substr($class, strlen('Pogod')), '\\', '/') . '.php';
});
