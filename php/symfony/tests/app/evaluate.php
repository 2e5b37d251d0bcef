<?php

// Runs the code on its input with the booted $kernel, its $container, $bus and $transports. Prints the result as JSON.

require_once __DIR__ . '/vendor/autoload_runtime.php';

return function (array $context): void {
    $kernel = new App\Kernel($context['APP_ENV'], (bool) $context['APP_DEBUG']);
    $kernel->boot();
    $container = $kernel->getContainer();
    [$bus, $transports] = [$container->get('bus'), $container->get('transports')];

    echo json_encode(eval(stream_get_contents(STDIN)), JSON_THROW_ON_ERROR);
};
