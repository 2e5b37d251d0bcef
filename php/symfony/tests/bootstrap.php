<?php

// The applications run in processes of their own, so this one needs no Symfony of the tested version.

require_once 'Symfony/Component/Process/autoload.php';

spl_autoload_register(function (string $class): void {
    $file = strtr("^$class.php", [
        '^Pogod\\Symfony\\Tests\\' => __DIR__ . '/',
        '^Pogod\\Laravel\\Tests\\' => __DIR__ . '/../../laravel/tests/',
        '^Pogod\\Tests\\' => __DIR__ . '/../../tests/',
        '^Pogod\\' => __DIR__ . '/../../src/',
        '\\' => '/',
    ]);
    if (is_file($file)) {
        require $file;
    }
});

// For bin/console.
putenv('REMOTE_PHP=' . (getenv('REMOTE_PHP') ?: Pogod\Laravel\Tests\Support\PlainPhp::command()));
