<?php

// Loads both packages, and the helpers of their tests.

declare(strict_types=1);

require_once __DIR__ . '/../../symfony/tests/autoload.php';
require_once __DIR__ . '/words.php';

spl_autoload_register(function (string $class): void {
    $file = strtr("^$class.php", ['^Pogod\\Laravel\\' => __DIR__ . '/../../laravel/src/', '\\' => '/']);
    if (is_file($file)) {
        require $file;
    }
});
