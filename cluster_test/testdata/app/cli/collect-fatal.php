<?php

// Dies within pogo_queue_collect, while a fiber is suspended in another call of it. It prints what becomes of the
// pushes of its shutdown function.

declare(strict_types=1);

$push = fn (): string => json_decode(pogo_queue_push('last', 'words'))->id === '' ? 'lost' : 'pushed';

$suspended = new Fiber(fn () => pogo_queue_collect(fn () => Fiber::suspend()));
$suspended->start();

register_shutdown_function(function () use ($push, &$suspended): void {
    $suspended = null; // the next fiber takes its memory
    $next = new Fiber($push);
    $next->start();
    echo $push(), ' ', $next->getReturn();
});

pogo_queue_collect(fn () => eval('function twice() {} function twice() {}'));
