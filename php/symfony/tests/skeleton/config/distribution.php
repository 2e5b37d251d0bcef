<?php

set_include_path(getenv('SYMFONY') . '/share/php');

$libraries = 'Cron,Doctrine/ORM,Symfony/*/*,Symfony/*/*/Bridge/*';
foreach (glob(get_include_path() . "/{{$libraries}}/autoload.php", GLOB_BRACE) as $loader) {
    require_once $loader;
}
