<?php

// Does queued jobs. pogod runs it: see [[worker]] in pogod.toml.

require __DIR__ . '/vendor/autoload.php';

Pogod\Laravel\Queue\Worker::run(__DIR__);
