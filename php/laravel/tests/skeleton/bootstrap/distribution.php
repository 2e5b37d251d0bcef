<?php

set_include_path(getenv('DISTRIBUTION') . '/share/php');

// Debian's newest Laravel expects Debian's newest PHP, so it does not load these polyfills itself.
foreach (glob(get_include_path() . '/Symfony/Polyfill/Php8[34]/autoload.php') as $polyfill) {
    require_once $polyfill;
}
require_once 'Illuminate/autoload.php';

// With an older Laravel, the tests of what is new would be skipped, and the run would pass.
if (getenv('LARAVEL_SUITE') === 'sid' && (int) Illuminate\Foundation\Application::VERSION < 13) {
    throw new LogicException('Laravel ' . Illuminate\Foundation\Application::VERSION . ' is not that of sid.');
}
