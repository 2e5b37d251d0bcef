<?php
// All settings in one file, as `artisan config:cache` leaves them for production.
return [
    'app' => [
        'env' => 'production',
        'locale' => 'en',
        'key' => str_repeat('k', 32),
        'cipher' => 'AES-256-CBC',
        'providers' => [
            Illuminate\Auth\AuthServiceProvider::class,
            Illuminate\Broadcasting\BroadcastServiceProvider::class,
            Illuminate\Bus\BusServiceProvider::class,
            Illuminate\Cache\CacheServiceProvider::class,
            Illuminate\Cookie\CookieServiceProvider::class,
            Illuminate\Database\DatabaseServiceProvider::class,
            Illuminate\Encryption\EncryptionServiceProvider::class,
            Illuminate\Filesystem\FilesystemServiceProvider::class,
            Illuminate\Foundation\Providers\FoundationServiceProvider::class,
            Illuminate\Hashing\HashServiceProvider::class,
            Illuminate\Mail\MailServiceProvider::class,
            Illuminate\Notifications\NotificationServiceProvider::class,
            Illuminate\Pagination\PaginationServiceProvider::class,
            Illuminate\Pipeline\PipelineServiceProvider::class,
            Illuminate\Queue\QueueServiceProvider::class,
            Illuminate\Redis\RedisServiceProvider::class,
            Illuminate\Session\SessionServiceProvider::class,
            Illuminate\Translation\TranslationServiceProvider::class,
            Illuminate\Validation\ValidationServiceProvider::class,
            Illuminate\View\ViewServiceProvider::class,
        ],
    ],
    'logging' => ['default' => 'php', 'channels' => ['php' => ['driver' => 'errorlog']]],
    'session' => [
        'driver' => 'cookie', 'cookie' => 'session', 'lifetime' => 120, 'expire_on_close' => false,
        'lottery' => [2, 100], 'path' => '/', 'domain' => null, 'secure' => false,
    ],
    'view' => ['paths' => [__DIR__ . '/views'], 'compiled' => sys_get_temp_dir()],
];
