<?php

set_include_path(getenv('SYMFONY') . '/share/php');

foreach (glob(get_include_path() . '/{Cron,Symfony/*/*,Symfony/*/*/Bridge/*}/autoload.php', GLOB_BRACE) as $loader) {
    require_once $loader;
}
