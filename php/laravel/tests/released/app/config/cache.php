<?php

declare(strict_types=1);

// The archives are from Laravel 10. A newer one has another prefix, and would not find the locks of a file store.
return [
    'default' => 'database',
    'stores' => ['database' => ['driver' => 'database', 'connection' => 'cache', 'table' => 'cache']],
    'prefix' => '',
];
