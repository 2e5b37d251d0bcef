<?php

declare(strict_types=1);

require __DIR__ . '/autoload.php';

Pogod\Laravel\Queue\Worker::run(__DIR__);
