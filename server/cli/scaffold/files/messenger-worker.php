<?php

// Handles the messages of Messenger. pogod runs it: see [[worker]] in pogod.toml.

declare(strict_types=1);

use Pogod\Symfony\Worker;

require_once __DIR__ . '/vendor/autoload_runtime.php';

return fn (array $context): Worker => new Worker(new App\Kernel($context['APP_ENV'], (bool) $context['APP_DEBUG']));
