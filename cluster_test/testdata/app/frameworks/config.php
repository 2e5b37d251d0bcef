<?php
// Laravel's settings, as `artisan config:cache` leaves them.
return [
    'app' => [
        'env' => 'production',
        'providers' => [
            Illuminate\Cache\CacheServiceProvider::class,
            Illuminate\Filesystem\FilesystemServiceProvider::class,
            Illuminate\Foundation\Providers\FoundationServiceProvider::class,
            Illuminate\View\ViewServiceProvider::class,
        ],
    ],
    'cache' => ['default' => 'array', 'stores' => ['array' => ['driver' => 'array']]],
    'logging' => ['default' => 'file', 'channels' => ['file' => ['driver' => 'single', 'path' => '/dev/null']]],
    'view' => ['paths' => [], 'compiled' => getenv('E2E_RECORD')],
];
