<?php

// Pushes its argument: with the extension, or else with the Composer package, which is then unpacked here.

declare(strict_types=1);

spl_autoload_register(static function (string $class): void {
    require __DIR__ . '/pogod/php/src/' . strtr(substr($class, strlen('Pogod\\')), '\\', '/') . '.php';
});

echo extension_loaded('pogo') ? pogo_queue_push('default', $argv[1]) : (new Pogod\Client())->push('default', $argv[1]);
