<?php

// Pushes the messages that were left behind in the outbox. pogod runs it: see [[worker]] in pogod.toml.

declare(strict_types=1);

use Pogod\Symfony\Sweeper;

require_once __DIR__ . '/vendor/autoload_runtime.php';

return fn (array $context): Sweeper => new Sweeper(new App\Kernel($context['APP_ENV'], (bool) $context['APP_DEBUG']));
