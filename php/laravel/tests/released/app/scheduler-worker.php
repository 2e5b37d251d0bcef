<?php

declare(strict_types=1);

require __DIR__ . '/vendor/autoload.php';

Pogod\Laravel\Scheduler::run(__DIR__);
