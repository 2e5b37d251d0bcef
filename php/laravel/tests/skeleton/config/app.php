<?php

return [
    'name' => 'Shop',
    'env' => 'local',
    'key' => str_repeat('k', 32),
    'cipher' => 'AES-256-CBC',
    'timezone' => 'UTC',
    'locale' => 'en',
    'fallback_locale' => 'en',
    'providers' => [...Illuminate\Support\ServiceProvider::defaultProviders()->toArray(), App\Provider::class],
];
