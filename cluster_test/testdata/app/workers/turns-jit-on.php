<?php

declare(strict_types=1);

ini_set('opcache.jit', 'Function');
require __DIR__ . '/computes.php';
