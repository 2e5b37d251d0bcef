<?php

declare(strict_types=1);

// The archives are from Laravel 10. A newer one has another prefix, and would not find the locks of a file store.
return [
    'default' => 'database',
    'stores' => [
        // The lottery would delete locks by the real clock.
        'database' => ['driver' => 'database', 'connection' => 'cache', 'table' => 'cache', 'lock_lottery' => [0, 1]],
    ],
    'prefix' => '',
];
