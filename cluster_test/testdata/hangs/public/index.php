<?php

declare(strict_types=1);

require __DIR__ . '/../Hang.php';

isset($_GET['task']) ? pogo_await(pogo_dispatch(Hang::class, [$_GET['task']]), 600) : Hang::in($_GET['in']);
