<?php

require __DIR__ . '/skeleton/bootstrap/distribution.php';
require_once 'GuzzleHttp/autoload.php';

spl_autoload_register(function (string $class): void {
    $file = strtr("^$class.php", [
        '^Pogod\\Laravel\\Tests\\' => __DIR__ . '/',
        '^Pogod\\Laravel\\' => __DIR__ . '/../src/',
        '^Pogod\\Tests\\' => __DIR__ . '/../../tests/',
        '^Pogod\\' => __DIR__ . '/../../src/',
        '^App\\' => __DIR__ . '/skeleton/app/',
        '^Pusher\\' => getenv('PUSHER_SDK') . '/',
        '\\' => '/',
    ]);
    if (is_file($file)) {
        require $file;
    }
});
