<?php
// A job whose exception goes to Laravel's handler.
require __DIR__ . '/laravel.php';
frankenphp_handle_request(fn () => throw new DomainException('the real error'));
