<?php

declare(strict_types=1);

$file = fn (string $name) => ['driver' => 'sqlite', 'database' => storage_path("$name.sqlite")];

return ['default' => 'sqlite', 'connections' => ['sqlite' => $file('database'), 'cache' => $file('cache')]];
