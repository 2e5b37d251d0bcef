<?php

declare(strict_types=1);

spl_autoload_register(static function (string $class): void {
    if (str_starts_with($class, 'Shop\\')) {
        require __DIR__ . '/src/' . substr($class, strlen('Shop\\')) . '.php';
    } elseif (str_starts_with($class, 'Pogod\\')) { // a real shop has the Composer package pogod/pogod
        require __DIR__ . '/../../php/src/' . strtr(substr($class, strlen('Pogod\\')), '\\', '/') . '.php';
    }
});
