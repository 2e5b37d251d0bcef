<?php

// A page, or with ?task the result of a task.
declare(strict_types=1);

require __DIR__ . '/../find.php';

echo isset($_GET['task']) ? pogo_await(pogo_dispatch('Find'), 120) : faults();
