<?php
// Laravel's scheduler: booted once in a PHP host, or for each run on the command line.
$kernel = require __DIR__ . '/laravel.php';
if (PHP_SAPI === 'cli') {
    exit($kernel->call('schedule:run'));
}
while (frankenphp_handle_request(fn () => $kernel->call('schedule:run'))) {
}
