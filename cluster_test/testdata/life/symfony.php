<?php

declare(strict_types=1);

// Symfony's own runtime and runner, from the directory in SYMFONY.

use Symfony\Component\EventDispatcher\EventDispatcher;
use Symfony\Component\HttpFoundation\Request;
use Symfony\Component\HttpFoundation\Response;
use Symfony\Component\HttpKernel\Controller\ControllerResolver;
use Symfony\Component\HttpKernel\Event\RequestEvent;
use Symfony\Component\HttpKernel\Event\TerminateEvent;
use Symfony\Component\HttpKernel\HttpKernel;
use Symfony\Component\Runtime\SymfonyRuntime;

require __DIR__ . '/shop.php';
require getenv('SYMFONY') . '/share/php/Symfony/Component/HttpKernel/autoload.php';
require getenv('SYMFONY') . '/share/php/Symfony/Component/Runtime/autoload.php';

started();
$parts = fn (Request $request): array => [$request->getPathInfo(), $request->query->getString('id')];
$events = new EventDispatcher();
$events->addListener(
    'kernel.request',
    fn (RequestEvent $event) => $event->setResponse(new Response(answer(...$parts($event->getRequest())))),
);
$events->addListener('kernel.terminate', fn (TerminateEvent $event) => terminate(...$parts($event->getRequest())));

$runtime = new SymfonyRuntime(['worker_loop_max' => 0, 'env' => 'prod', 'debug' => false]);
$runtime->getRunner(new HttpKernel($events, new ControllerResolver()))->run();
note('left ' . getmypid());
