<?php

declare(strict_types=1);

header('Content-Type: text/plain; charset=utf-8');

echo <<<'TEXT'
    pogod is running.

    Push a first job:          sudo pogod queue push hello world
    See what the worker says:  sudo journalctl -u pogod
    Serve your application:    set [php] app in /etc/pogod/pogod.toml

    TEXT;
