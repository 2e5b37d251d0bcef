<?php

return [
    'default' => 'sqlite',
    'connections' => ['sqlite' => ['driver' => 'sqlite', 'database' => storage_path('database.sqlite')]],
    'redis' => ['client' => 'phpredis', 'default' => ['host' => storage_path('redis.sock'), 'port' => 0]],
];
