<?php

set_include_path(getenv('DISTRIBUTION') . '/share/php');

require_once 'Illuminate/autoload.php';
