<?php

declare(strict_types=1);

require_once __DIR__ . '/vendor/autoload_runtime.php';

return fn (array $context) => new Pogod\Symfony\Worker(new App\Kernel($context['APP_ENV'], false));
