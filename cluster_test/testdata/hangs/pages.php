<?php

declare(strict_types=1);

require __DIR__ . '/Hang.php';

while (frankenphp_handle_request(static fn () => Hang::in($_GET['in']))) {
    if (isset($_GET['afterwards'])) {
        Hang::in($_GET['afterwards']);
    }
}
